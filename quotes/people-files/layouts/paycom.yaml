# A report of employees, with a row for each.
name: Paycom
for: census
recognizedBy:
  - Employee_Code
  - DOL_Status
  - Rate_1
  - Scheduled_Pay_Period_Hours
  - SS_Number
  - Birth_Date_(MM/DD/YYYY)
  - Primary_Zip/Postal_Code
  - Mailing_Zip/Postal_Code
  - DLExpirationDate
columns:
  Employee_Code: ID
  Legal_Firstname: first name
  Legal_Lastname: last name
  Birth_Date_(MM/DD/YYYY): date of birth
  Tobacco_User: tobacco
  Employee_Status: status
  DOL_Status: status
  Hire_Date: hire date
  Most_Recent_Hire_Date: hire date
  Termination_Date: end date
  Annual_Salary: yearly income
  # For an hour or for a paycheck, as the pay type says.
  Rate_1: income or pay
  Pay_Type: pay unit
  Exempt_Status: exempt
  Primary_Zip/Postal_Code: ZIP code
  Mailing_Zip/Postal_Code: ZIP code
  Primary_State/Province: state
unused:
  - Termination_Reason
  - Scheduled_Pay_Period_Hours
  - DLExpirationDate
  - SOC_Code
