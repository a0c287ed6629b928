# The export of a broker's book. A row is a policy, with only the subscriber's date of birth, and no income.
name: Molina
for: book
recognizedBy:
  - HIX_ID
  - Net_Due_Amount
  - Scheduled_Term_Date
  # Molina's spelling.
  - Member_Bussiness_Phone
  - Broker_End_Date
columns:
  Subscriber_ID: ID
  Member_First_Name: first name
  Member_Last_Name: last name
  dob: date of birth
  Member_Bussiness_Phone: phone
  Address1: street address
  State: state
  Zip: ZIP code
  Product: plan name
  Effective_date: plan year
  End_Date: end date
  Scheduled_Term_Date: end date
  Status: status
  Total_Premium: gross premium
  Member_Premium: net premium
  Member_Count: number covered
unused:
  - HIX_ID
  - Application_Date
  - Original_Effective_Date
  - Net_Due_Amount
  - Broker_Start_Date
  - Broker_End_Date
